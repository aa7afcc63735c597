package dev.faultline.browser;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Measures the panel of flows on a phone's screen, with the processor slowed down four times. It
/// demands nothing, and by its name no build runs it: `docs/benchmarks.md` has the command.
@ExtendWith(InBrowser.class)
class FlowFrames {

  private static final int SLOWDOWN = 4;
  private static final int WARM_UP_ROUNDS = 300;
  private static final String PRESETS =
      System.getProperty("presets", "one-slow-server,slow-reviews,retry-storm");

  private static final String MEASURE =
      """
      async () => {
        const frame = () => new Promise(requestAnimationFrame);
        const task = () => new Promise(done => setTimeout(done));
        const tasks = [];
        new PerformanceObserver(list => tasks.push(...list.getEntries().map(it => it.duration)))
            .observe({ type: 'longtask' });
        const longest = () => tasks.length === 0 ? 'none'
            : `${tasks.length}, at most ${Math.max(...tasks.splice(0))} ms`;
        document.querySelector('.flow-play').click();
        const start = await frame();
        let [frames, now] = [0, start];
        for (; now - start < 5000; frames++) now = await frame();
        const playing = `${(1000 * frames / (now - start)).toFixed(1)} | ${longest()}`;
        const slider = document.querySelector('[name="d.day"]');
        const panel = document.querySelector('.flow');
        let changed;
        new MutationObserver(() => changed()).observe(panel, { attributeFilter: ['data-url'] });
        const took = [];
        while (took.length < 21) {
          const before = performance.now();
          slider.stepUp();
          slider.dispatchEvent(new Event('input', { bubbles: true }));
          await new Promise(done => changed = done).then(frame).then(task);
          took.push(Math.round(performance.now() - before));
        }
        // The graphs follow the last picture, and their tasks count too.
        await new Promise(done => setTimeout(done, 1000));
        took.sort((a, b) => a - b);
        document.querySelector('.flow-play').click();
        return `${playing} | ${took[10]} (${took[2]} to ${took[18]}) | ${longest()}`;
      }
      """;

  @Test
  void printFigures(Visitor visitor) {
    Page page = visitor.withPhone(ColorScheme.LIGHT).page();
    System.out.println(
        "| preset | slowed | frames a second | long tasks | slider to paint, ms | long tasks |");
    for (String preset : PRESETS.split(",", -1)) {
      String panel = "/en/flow?engine=traffic&t=4000&preset=" + preset;
      for (int round = 0; round < WARM_UP_ROUNDS; round++) {
        page.request().get(panel + "&part&d.day=" + round).dispose();
      }
      for (int slowdown : List.of(1, SLOWDOWN)) {
        page.navigate(panel);
        page.locator(".flow-stage").evaluate("it => it.scrollIntoView({ behavior: 'instant' })");
        CDPSession tools = page.context().newCDPSession(page);
        JsonObject rate = new JsonObject();
        rate.addProperty("rate", slowdown);
        tools.send("Emulation.setCPUThrottlingRate", rate);
        System.out.printf("| `%s` | %d× | %s |%n", preset, slowdown, page.evaluate(MEASURE));
        rate.addProperty("rate", 1);
        tools.send("Emulation.setCPUThrottlingRate", rate);
        tools.detach();
      }
    }
  }
}
