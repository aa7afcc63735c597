import type { openDebugger } from "../debugger";

/** Loads the debugger when one of its buttons is first pressed. `enhance` makes a new diagram interactive. */
export function launchDebugger(enhance: (root: ParentNode) => void): void {
  document.addEventListener("click", async ({ target }) => {
    const button = (target as Element).closest<HTMLElement>("button[data-debug]");
    // An observation's button uses the launcher of its verdict.
    const launcher = button?.closest<HTMLElement>(".debug-launcher") ?? button?.closest(".submission")?.querySelector<HTMLElement>(".debug-launcher");
    const address = launcher?.dataset.script;
    if (button && address) {
      const module: { openDebugger: typeof openDebugger } = await import(address);
      module.openDebugger(button, launcher, enhance);
    }
  });
}
