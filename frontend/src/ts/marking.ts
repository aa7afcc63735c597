// The pages of items that are marked by hand.
import { keepDraft, sendFile, showUnsent } from "./marking/answer";
import { bindKeys, bindMark } from "./marking/marker";

/** Adds a blank row once the last one is used. */
function repeatRow(event: Event): void {
  const row = (event.target as Element).closest("[data-repeats]");
  if (row && !row.nextElementSibling?.matches("[data-repeats]")) {
    const blank = row.cloneNode(true) as Element;
    for (const field of blank.querySelectorAll<HTMLInputElement>("input, textarea")) {
      field.value = "";
    }
    row.after(blank);
  }
}

/** Offers a review of the ticked exercises, or of all while none is ticked. */
function offerReviews(): void {
  const ticked = [...document.querySelectorAll("[id^='EXERCISE:']:checked")].map((box) => box.id);
  for (const option of document.querySelectorAll<HTMLOptionElement>("option[value^='REVIEW:']")) {
    option.hidden = ticked.length > 0 && !ticked.includes(option.value.replace("REVIEW", "EXERCISE"));
  }
}

document.addEventListener("input", repeatRow);
document.querySelector("#manual-items")?.addEventListener("focusin", offerReviews);
document.querySelectorAll<HTMLFormElement>("#answer").forEach(keepDraft);
document.querySelectorAll<HTMLElement>("#unsent-text").forEach(showUnsent);
document.querySelectorAll<HTMLFormElement>("#answer-file").forEach(sendFile);
document.querySelectorAll<HTMLFormElement>("#mark").forEach(bindMark);
bindKeys();
