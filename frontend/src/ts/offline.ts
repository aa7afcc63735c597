import { whenAccountKnown } from "./account";
import { sendAnswers } from "./offline/answers";
import { whenBack } from "./offline/connection";
import { forgetCopies, keepCopy, listCopies } from "./offline/copies";
import { takeOver, watchSignIn } from "./offline/inherited";
import { send, startOutbox } from "./offline/outbox";
import { resendRequests } from "./offline/resend";
import { append } from "./stateview/dom";

declare global {
  interface Window {
    /** Shared through the window, because each bundle would otherwise have its own state. */
    connection: { readonly whenBack: typeof whenBack; readonly send: typeof send };
  }
}

window.connection = { whenBack, send };
addEventListener("offline", () => void whenBack());
resendRequests();
sendAnswers();
watchSignIn();
if (!document.querySelector("[data-forget]")) {
  whenAccountKnown(() => {
    takeOver();
    startOutbox();
  });
}

/** Offline reading is optional: a browser may refuse it, run out of space, or lose the connection halfway. */
function ignoreFailure(): void {}

// Browsers offer service workers and their caches only over HTTPS and on localhost.
if ("serviceWorker" in navigator) {
  const worker = document.querySelector<HTMLElement>("meta[name=offline]")?.dataset.worker;
  const list = document.querySelector(".offline-lessons");
  if (document.querySelector("[data-forget]")) {
    forgetCopies().catch(ignoreFailure);
  } else if (worker) {
    addEventListener("load", () => {
      navigator.serviceWorker.register(worker, { scope: "/" }).catch(ignoreFailure);
      keepCopy(location.pathname).catch(ignoreFailure);
    });
  } else if (list) {
    listCopies().then((copies) => {
      for (const { path, title } of copies) {
        append(append(list, "li", ""), "a", "", title).href = path;
      }
    }, ignoreFailure);
  }
}
