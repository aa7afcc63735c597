package dev.faultline.examples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.examples.OutboxPayments.Paid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataIntegrityViolationException;

@Tag("integration")
class OutboxTest {

  private static final String BALANCE = "SELECT balance FROM account";
  private static final String EVENTS = "SELECT COUNT(*) FROM outbox";
  private static final String SHIPMENTS = "SELECT COUNT(*) FROM shipment";

  private final FaultyBroker broker = new FaultyBroker();

  @AutoClose
  private final ExampleApplication bank =
      new ExampleApplication(OutboxPayments.SCHEMA, OutboxPayments.class, broker);

  @AutoClose
  private final ExampleApplication warehouse =
      new ExampleApplication(OutboxWarehouse.SCHEMA, OutboxWarehouse.class);

  private final OutboxPayments payments = bank.getBean(OutboxPayments.class);

  /// Loses the first message, and the acknowledgement of the second.
  private static final class FaultyBroker implements OutboxPayments.Broker {
    final List<Paid> stored = new ArrayList<>();
    private int sends;

    @Override
    public void sendAndWait(Paid event) {
      sends++;
      if (sends > 1) {
        stored.add(event);
      }
      if (sends < 3) {
        throw new IllegalStateException("timeout");
      }
    }
  }

  @Test
  void naiveDualWriteChargesWithoutShipping() {
    bank.jdbc.sql("UPDATE account SET balance = balance - 30").update();
    assertThatThrownBy(() -> broker.sendAndWait(new Paid(1, "book"))).hasMessage("timeout");
    payments.relay();
    broker.stored.forEach(warehouse.getBean(OutboxWarehouse.class)::onPaid);

    assertThat(bank.number(BALANCE)).isEqualTo(70);
    assertThat(warehouse.number(SHIPMENTS)).isZero();
  }

  @Test
  void naiveConsumerShipsTwice() {
    payAndDeliverTo(event ->
        warehouse.jdbc.sql("INSERT INTO shipment VALUES (?)").param(event.item()).update());

    assertThat(warehouse.number(SHIPMENTS)).isEqualTo(2);
  }

  @Test
  void outboxAndIdempotentConsumerShipOnce() {
    payAndDeliverTo(warehouse.getBean(OutboxWarehouse.class)::onPaid);

    assertThat(bank.number(BALANCE)).isEqualTo(70);
    assertThat(bank.number(EVENTS)).isZero();
    assertThat(warehouse.number(SHIPMENTS)).isOne();
  }

  @Test
  void paymentRollsBackIfItsEventCannotBeStored() {
    assertThatThrownBy(() -> payments.pay(7, "too long".repeat(3), 30))
        .isInstanceOf(DataIntegrityViolationException.class);
    assertThat(bank.number(BALANCE)).isEqualTo(100);
  }

  @Test
  void paymentThatWouldOverdrawStoresNoEvent() {
    assertThat(payments.pay(7, "book", 101)).isFalse();

    assertThat(bank.number(BALANCE)).isEqualTo(100);
    assertThat(bank.number(EVENTS)).isZero();
  }

  @Test
  void paymentFromAnUnknownAccountStoresNoEvent() {
    assertThat(payments.pay(8, "book", 30)).isFalse();

    assertThat(bank.number(BALANCE)).isEqualTo(100);
    assertThat(bank.number(EVENTS)).isZero();
  }

  @Test
  void paymentMaySpendTheWholeBalance() {
    assertThat(payments.pay(7, "book", 100)).isTrue();

    assertThat(bank.number(BALANCE)).isZero();
    assertThat(bank.number(EVENTS)).isOne();
  }

  private void payAndDeliverTo(Consumer<Paid> consumer) {
    payments.pay(7, "book", 30);
    assertThatThrownBy(payments::relay).hasMessage("timeout");
    assertThatThrownBy(payments::relay).hasMessage("timeout");
    payments.relay();
    broker.stored.forEach(consumer);
  }
}
