/** What the page does in the browser: it unpacks findings, opens what a link leads to, searches the promises, and copies commands. */
export const script = `
async function unpack(details) {
  const holder = details.querySelector(':scope > [data-packed]');
  if (holder === null) return;
  const bytes = Uint8Array.from(atob(holder.dataset.packed), (letter) => letter.charCodeAt(0));
  delete holder.dataset.packed;
  holder.outerHTML = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
}

function reveal(hash) {
  const target = document.getElementById(hash.slice(1));
  for (let part = target?.closest('details'); part; part = part.parentElement.closest('details')) part.open = true;
  target?.closest('details')?.querySelector('summary')?.focus();
}

async function copy(button) {
  const code = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(code);
    button.textContent = 'Selected';
  }
  setTimeout(() => { button.textContent = 'Copy'; }, 2000);
}

function search(words) {
  for (const item of document.querySelectorAll('.promises li')) {
    item.hidden = !item.textContent.toLowerCase().includes(words.trim().toLowerCase());
    if (!item.hidden && words !== '') item.closest('details')?.setAttribute('open', '');
  }
}

document.addEventListener('input', ({ target }) => search(target.value));
document.addEventListener('toggle', ({ target }) => unpack(target), true);
document.addEventListener('click', ({ target }) => {
  if (target.matches('.command button')) copy(target);
  const link = target.closest('a[href^="#"]');
  if (link !== null) reveal(link.getAttribute('href'));
});
addEventListener('hashchange', () => reveal(location.hash));
reveal(location.hash);
`;
