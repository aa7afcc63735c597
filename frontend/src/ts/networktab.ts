import { Board } from "./stateview/board";
import { required } from "./stateview/dom";

const NO_NODE = -1;
/** How much of the previous row stays in view, which shows that the list scrolls. */
const PREVIOUS_ROW_PIXELS = 28;

/** Shows the picture of a web role's panel, if it has one. It follows the request that was opened last. */
export function showNetworkPicture(panel: HTMLElement): void {
  const picture = panel.querySelector<HTMLElement>(".network-picture");
  const latest = panel.querySelector<HTMLElement>(".network-log .current");
  if (!picture || !latest) {
    return;
  }
  const list = required(panel, ".network-log > ol");
  const board = new Board(required(picture, ".state-picture"));
  let current = latest;
  const show = (row: HTMLElement) => {
    current.classList.remove("current");
    current = row;
    current.classList.add("current");
    board.show(Number(row.dataset.step), NO_NODE, 0);
  };
  // Its nodes and messages have no actions here.
  board.stage.inert = true;
  picture.hidden = false;
  board.start(() => show(current));
  list.scrollTop = latest.offsetTop - PREVIOUS_ROW_PIXELS;
  for (const row of list.querySelectorAll<HTMLElement>("li")) {
    const exchange = row.querySelector<HTMLDetailsElement>(".network-exchange");
    exchange?.addEventListener("toggle", () => {
      if (exchange.open || row === current) {
        show(exchange.open ? row : latest);
      }
    });
  }
}
