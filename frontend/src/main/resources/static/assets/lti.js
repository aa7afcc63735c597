var e=document.querySelector("#close-registration");e&&window.parent!==window&&(e.addEventListener("click",()=>window.parent.postMessage({subject:"org.imsglobal.lti.close"},"*")),e.hidden=!1);
