// answers: ab cba late
import java.util.function.*;

class ConstructorsByReference implements Supplier<String> {
  interface Errors {
    Function<String, RuntimeException> OF = IllegalStateException::new;
  }

  @Override
  public String get() {
    Function<byte[], String> text = String::new;
    Function<String, StringBuilder> builder = StringBuilder::new;
    return text.apply(new byte[] {'a', 'b'})
        + " "
        + builder.apply("abc").reverse()
        + " "
        + Errors.OF.apply("late").getMessage();
  }
}
