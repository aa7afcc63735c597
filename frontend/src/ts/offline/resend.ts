import { isUnreachable, whenBack } from "./connection";

/** The details of htmx's events about a failed request. */
interface FailedRequest {
  readonly target: Element;
  readonly xhr: XMLHttpRequest;
  readonly requestConfig: { readonly verb: string; readonly formData: FormData };
  readonly pathInfo: { readonly requestPath: string };
}

/** The last failed request of each element. Earlier ones are not repeated. */
const latest = new WeakMap<Element, unknown>();

/** Repeats a page's failed GET requests when the connection returns. What stores an answer goes through the outbox. */
export function resendRequests(): void {
  for (const name of ["htmx:sendError", "htmx:timeout", "htmx:responseError"]) {
    document.addEventListener(name, (event) => {
      const request = (event as CustomEvent<FailedRequest>).detail;
      if (isUnreachable(request.xhr.status)) {
        void repeat(event.target as Element, request);
      }
    });
  }
}

async function repeat(source: Element, request: FailedRequest): Promise<void> {
  const { target, requestConfig, pathInfo } = request;
  latest.set(source, request);
  if (requestConfig.verb === "get") {
    source.dispatchEvent(new Event("request-postponed", { bubbles: true }));
  }
  if ((await whenBack()) && requestConfig.verb === "get" && latest.get(source) === request && source.isConnected) {
    const values = requestConfig.formData;
    await window.htmx.ajax("get", pathInfo.requestPath, { source, target, values }).catch(() => undefined);
  }
}
