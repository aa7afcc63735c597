const WARNING_SECONDS = 5 * 60;

/** Updates each timer in `bar` for the server's time `now`. Returns whether one has just ended. */
export function countDown(bar: Element, now: number): boolean {
  let hasEnded = false;
  for (const timer of bar.querySelectorAll<HTMLElement>("[data-ends]")) {
    const seconds = Math.max(0, Math.floor((Number(timer.dataset.ends) - now) / 1000));
    const notice = (seconds === 0 ? timer.dataset.ended : seconds < WARNING_SECONDS ? timer.dataset.warning : "") ?? "";
    const alert = timer.querySelector("[role=alert]");
    if (alert && alert.textContent !== notice) {
      alert.textContent = notice;
      hasEnded ||= seconds === 0;
    }
    timer.toggleAttribute("data-running", seconds > 0);
    timer.toggleAttribute("data-urgent", notice !== "");
    timer.querySelector("b")?.replaceChildren(clock(seconds));
  }
  return hasEnded;
}

/** Such as 4:05 or 1:04:05. */
function clock(seconds: number): string {
  const two = (value: number) => String(Math.floor(value) % 60).padStart(2, "0");
  const minutes = seconds < 3600 ? Math.floor(seconds / 60) : `${Math.floor(seconds / 3600)}:${two(seconds / 60)}`;
  return `${minutes}:${two(seconds)}`;
}
