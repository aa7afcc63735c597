import dev.faultline.custom.spec.*;

public class Spec implements Specification {
  @Override
  public void define(ExerciseBuilder exercise) {
    Lab lab = new Lab(exercise, /* serverCount= */ 1, /* clientCount= */ 3);
    lab.requireLinearizableKeys();
    lab.scripted("long-torn")
        .crashes(lab.servers)
        .tornWrites()
        .script((script, random) -> lab.load(script, random, 1, 1_500, 120));
    Presets.define(lab);
  }
}
