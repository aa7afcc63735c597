// Ends an LTI dynamic registration: the platform closes its frame when it receives this message.
const button = document.querySelector<HTMLButtonElement>("#close-registration");
if (button && window.parent !== window) {
  button.addEventListener("click", () => window.parent.postMessage({ subject: "org.imsglobal.lti.close" }, "*"));
  button.hidden = false;
}

export {};
