import { csrfToken } from "../store";

/** The element with the page's addresses and texts. */
export const page = document.querySelector("main") as HTMLElement;

/** A request that the server refused, or that did not reach it (status 0). */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** Calls a route below the course's content. With a body, it is a POST. */
export async function request<T>(route: string, query: Record<string, string>, body?: Blob | string): Promise<T> {
  const offline = page.dataset.offline ?? "";
  const response = await fetch(`${page.dataset.base}/${route}?${new URLSearchParams(query)}`, {
    method: body === undefined ? "GET" : "POST",
    headers: [
      ["Accept", "application/json, application/problem+json"],
      ["Content-Type", "application/octet-stream"],
      ["X-XSRF-TOKEN", csrfToken()],
    ],
    body: body ?? null,
  }).catch(() => undefined);
  const json = await response?.json().catch(() => undefined);
  if (!response || json === undefined) {
    throw new Refusal(0, offline);
  }
  if (!response.ok) {
    throw new Refusal(response.status, `${json.detail} ${json.fix}`);
  }
  return json as T;
}

/** The element that the template guarantees. */
export function element<T extends HTMLElement>(selector: string, root: ParentNode = page): T {
  return root.querySelector(selector) as T;
}
