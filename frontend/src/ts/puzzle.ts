import { accountHeader, reportStatus } from "./account";

/**
 * Saves the solution if the learner's last action solved the puzzle under `root`.
 * If the request fails, the form stays, and the learner can send it by hand.
 */
export async function saveSolvedPuzzle(root: ParentNode): Promise<void> {
  const form = root.querySelector<HTMLFormElement>("form.hand-in");
  if (!form) {
    return;
  }
  const body = new URLSearchParams();
  for (const [name, value] of new FormData(form)) {
    body.append(name, String(value));
  }
  const response = await fetch(form.action, { method: "POST", body, headers: accountHeader() }).catch(() => undefined);
  reportStatus(response?.status);
  if (!response?.ok) {
    return;
  }
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const score = page.querySelector(".puzzle-score");
  const solved = page.querySelector(".puzzle .solved");
  if (score && solved && form.isConnected) {
    root.querySelector(".puzzle-score")?.replaceWith(score);
    form.replaceWith(solved);
  }
}
