// SPDX-License-Identifier: Apache-2.0
// The viewer of every exported gallery. page.html allows this script by its hash, which must follow each change.

(() => {
  const SWIPE_PX = 50;
  const CONTROLS_PX = 72; // A video's own controls lie along its lower edge.
  const MAX_ZOOM = 2.5; // A small picture is not stretched further.
  /** @type {Record<string, string[]>} */
  const WORDS = {
    en: ["Photo", "Close", "Previous", "Next"],
    pt: ["Foto", "Fechar", "Anterior", "Próxima"],
    es: ["Foto", "Cerrar", "Anterior", "Siguiente"],
  };
  const [photoWord, closeWord, previousWord, nextWord] = WORDS[document.documentElement.lang] ?? WORDS.en;
  const dialog = document.body.appendChild(document.createElement("dialog"));
  const stage = dialog.appendChild(document.createElement("div"));
  const caption = dialog.appendChild(document.createElement("p"));
  /** @type {HTMLImageElement[]} */
  let pictures = [];
  let at = 0;
  /** @type {PointerEvent|null} */
  let swipeStart = null;

  /** @param {string} className @param {string} textContent @param {string} ariaLabel @param {() => void} onclick */
  const addButton = (className, textContent, ariaLabel, onclick) =>
    dialog.appendChild(Object.assign(document.createElement("button"), { className, textContent, ariaLabel, onclick }));
  addButton("close", "×", closeWord, () => dialog.close());
  const previous = addButton("previous", "‹", previousWord, () => show(at - 1));
  const next = addButton("next", "›", nextWord, () => show(at + 1));

  /** A picture inside a link is the cover of that clip. @param {HTMLImageElement} picture */
  function enlarged(picture) {
    const { src, alt } = picture;
    const clip = picture.closest("a");
    if (clip) {
      return Object.assign(document.createElement("video"),
        { src: clip.href, poster: src, controls: true, autoplay: true, playsInline: true });
    }
    const image = Object.assign(new Image(), { src, alt, draggable: false });
    image.onload = () => {
      image.style.maxWidth = `${MAX_ZOOM * image.naturalWidth}px`;
    };
    return image;
  }

  /** @param {number} index */
  function show(index) {
    const picture = pictures[index];
    if (picture) {
      at = index;
      stage.replaceChildren(enlarged(picture));
      caption.textContent = [`${at + 1} / ${pictures.length}`, picture.title].filter(Boolean).join(" · ");
      previous.ariaDisabled = String(at === 0);
      next.ariaDisabled = String(at === pictures.length - 1);
      pictures[at + 1]?.setAttribute("loading", "eager");
    }
  }

  /** The covers of themes are left out: they lead to their groups. @param {ParentNode} part */
  const picturesIn = (part) => [...part.querySelectorAll("img")].filter((picture) => !picture.closest(".theme-card"));

  for (const [index, picture] of picturesIn(document).entries()) {
    picture.alt ||= `${photoWord} ${index + 1}`;
    const control = picture.closest("a") ?? Object.assign(picture, { tabIndex: 0, role: "button" });
    /** @param {Event} event */
    const open = (event) => {
      event.preventDefault();
      pictures = picturesIn(picture.closest("section, main") ?? document);
      show(pictures.indexOf(picture));
      dialog.showModal();
    };
    control.onclick = open;
    control.onkeydown = (event) => (event.key === "Enter" || event.key === " " ? open(event) : undefined);
  }

  dialog.ariaLabel = document.title;
  caption.ariaLive = "polite";
  dialog.addEventListener("close", () => {
    if (!dialog.open) { // The event comes late, and the viewer may be open again by then.
      stage.replaceChildren();
      (pictures[at].closest("a") ?? pictures[at]).focus();
    }
  });
  // The document listens, because the focus leaves the dialog when a video that has it is replaced.
  document.addEventListener("keydown", (event) => {
    const index = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: pictures.length - 1 }[event.key];
    if (dialog.open && index !== undefined && !event.altKey && !event.metaKey) {
      event.preventDefault();
      show(index);
    }
  }, { capture: true });
  dialog.addEventListener("pointerdown", (event) => {
    const isOnControls = event.target instanceof HTMLVideoElement && event.clientY > innerHeight - CONTROLS_PX;
    swipeStart = event.isPrimary && !isOnControls ? event : null;
  });
  dialog.addEventListener("pointerup", ({ clientX, clientY }) => {
    const across = clientX - (swipeStart?.clientX ?? clientX);
    const down = clientY - (swipeStart?.clientY ?? clientY);
    if (Math.abs(across) > Math.max(SWIPE_PX, Math.abs(down))) {
      show(at - Math.sign(across));
    } else if (down > 2 * SWIPE_PX) {
      dialog.close();
    }
  });
  // While the page is zoomed in, a finger pans it instead.
  window.visualViewport?.addEventListener("resize", () =>
    dialog.classList.toggle("zoomed", (window.visualViewport?.scale ?? 1) > 1.01));
})();
