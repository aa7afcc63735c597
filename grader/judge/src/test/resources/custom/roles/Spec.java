import api.Counter.*;
import dev.faultline.custom.spec.*;

public class Spec implements Specification {
  @Override
  public void define(ExerciseBuilder exercise) {
    exercise.learnerNodes("server", 1);
    Workload clients = exercise.learnerClients("client", 2);
    clients.send(Add.class, Total.class, random -> new Add(random.nextInt(1, 100)));
    exercise.scenario("lossy").loss().duplication().delays();
    exercise.linearizable(
        "counted-once",
        Add.class,
        0,
        (total, add) -> total + add.amount(),
        (total, add) -> new Total(total + add.amount()));
    exercise.completes("answered");
  }
}
