package api;

import dev.faultline.engine.spring.spec.ServiceBuilder;
import dev.faultline.engine.spring.spec.ServiceSpecification;
import java.util.function.Consumer;

/// A valid spec, followed by the declarations of a test.
public record TillSpec(Consumer<ServiceBuilder> more) implements ServiceSpecification {

  /// The line that an error in `more` is reported at, since a test's own package is no author's.
  public static final int LINE_OF_MORE = 26;

  @Override
  public void define(ServiceBuilder exercise) {
    exercise.service(Till.class);
    exercise.tables("CREATE TABLE sales (id BIGINT)");
    exercise.ledgers("CREATE TABLE bookings (sale_id BIGINT)");
    String book = "INSERT INTO bookings VALUES (:saleId); SELECT COUNT(*) + 40 FROM bookings";
    exercise
        .remote(Till.Bank.class, Till.Timeout.class)
        .runs("book", book)
        .publishes("sold", "onSold");
    exercise.scenario("calm").requests("sell(1)", "sell(#1)");
    String twice = "SELECT sale_id FROM bookings GROUP BY sale_id HAVING COUNT(*) > 1";
    exercise.atEnd("once", twice, "Sale {sale_id} is booked twice.", "销售 {sale_id} 记了两次。");
    more.accept(exercise);
  }
}
