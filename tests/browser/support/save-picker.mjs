// SPDX-License-Identifier: Apache-2.0
// A headless browser cannot show the dialog that asks where to save. This answers it with real handles, of files in
// the origin's private file system.

/** @param {import("playwright-core").Page} page */
export const answerPicker = (page) => page.evaluate(() => {
  window.showSaveFilePicker = async ({ suggestedName }) => {
    if (!navigator.userActivation.isActive) {
      throw new DOMException("Must be handling a user gesture to show a file picker.", "SecurityError");
    }
    return (await navigator.storage.getDirectory()).getFileHandle(suggestedName, { create: true });
  };
});

/** As if the user closed the dialog. @param {import("playwright-core").Page} page */
export const closePicker = (page) => page.evaluate(() => {
  window.showSaveFilePicker = () => Promise.reject(new DOMException("The user aborted a request.", "AbortError"));
});

/** The bytes of each file that was saved; the files are removed. @param {import("playwright-core").Page} page */
export async function takeSaved(page) {
  const texts = await page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    const found = [];
    for (const handle of await Array.fromAsync(root.values())) {
      const reader = new FileReader();
      reader.readAsDataURL(await handle.getFile());
      await new Promise((done) => { reader.onload = done; });
      found.push(reader.result.split(",")[1] ?? "");
      await root.removeEntry(handle.name);
    }
    return found;
  });
  return texts.map((text) => Buffer.from(text, "base64"));
}
