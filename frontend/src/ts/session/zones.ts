/** Adds the reader's own time to each deadline whose course is in another time zone. */
export function showLocalDeadlines(): void {
  for (const place of document.querySelectorAll<HTMLElement>("[data-local-time]")) {
    const time = new Date(Number(place.dataset.localTime));
    // Swedish dates have the site's format, 2027-03-01 23:59.
    const text = time.toLocaleString("sv", { dateStyle: "short", timeStyle: "short" });
    place.textContent = (place.dataset.text ?? "").replace("TIME", `${text}, ${browserZone()}`);
    place.hidden = -time.getTimezoneOffset() === Number(place.dataset.offset);
  }
}

/** Fills in the time zone of a new course, unless the browser has restored an edited value. */
export function proposeZone(): void {
  const field = document.querySelector<HTMLInputElement>("[data-propose-zone]");
  if (field && field.value === field.defaultValue) {
    field.value = browserZone();
  }
}

function browserZone(): string {
  return Intl.DateTimeFormat().resolvedOptions().timeZone;
}
