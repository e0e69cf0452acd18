'use strict';

// Whatever comes from an email is put on the page as text, never as markup. Only its HTML is markup,
// and that goes into the frame, which has neither scripts nor an origin.

const PAGE_SIZE = 25;
const REFRESH_MS = 3000;
const DEBOUNCE_MS = 200;
const TIMEOUT_MS = 10000;

const element = (id) => document.getElementById(id);

let offset = 0;
let shown = null;
let form = 'html';
let lastRequestId = 0;
let isLoading = false;

async function refresh() {
  const requestId = ++lastRequestId;
  isLoading = true;
  const response = await fetch(`api/messages?${query()}`, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    .catch(() => null);
  isLoading = false;
  if (requestId !== lastRequestId) {
    return;
  }
  if (!response?.ok) {
    element('count').textContent = 'The mailbox is not responding';
    return;
  }
  const emails = await response.json();
  if (requestId !== lastRequestId) {
    return;
  }
  const total = Number(response.headers.get('X-Total-Count'));
  if (emails.length === 0 && offset > 0) {
    offset = 0;
    return refresh();
  }
  list(emails, total);
}

function query() {
  const words = element('words').value.trim();
  const query = new URLSearchParams({ limit: PAGE_SIZE, offset });
  if (words) {
    query.set(/^\S+@\S+$/.test(words) ? 'to' : 'subject', words);
  }
  return query;
}

function list(emails, total) {
  const last = offset + emails.length;
  const count = total === 0 ? 'No emails' : `${offset + 1} to ${last} of ${total}`;
  if (element('count').textContent !== count) {
    element('count').textContent = count;
  }
  element('newer').disabled = offset === 0;
  element('older').disabled = last >= total;
  const ids = emails.map((email) => email.id).join();
  if (element('emails').dataset.ids === ids) {
    return;
  }
  const focused = document.activeElement?.dataset.id;
  element('emails').dataset.ids = ids;
  element('emails').replaceChildren(...emails.map(line));
  mark();
  if (focused) {
    // Of an email that is not on the page any more, the nearest one.
    const button = buttons().find((it) => it.dataset.id === focused) ?? buttons().at(-1);
    button?.focus({ preventScroll: true });
  }
}

function line(email) {
  const button = document.createElement('button');
  button.type = 'button';
  button.dataset.id = email.id;
  button.append(
    span('', email.subject || '(no subject)'),
    span('about', `${new Date(email.at).toLocaleString()} · ${email.to}`));
  button.addEventListener('click', () => {
    history.replaceState(null, '', `#${email.id}`);
    show(email);
    element('subject').focus();
  });
  const item = document.createElement('li');
  item.append(button);
  return item;
}

function span(name, text) {
  const span = document.createElement('span');
  span.className = name;
  span.textContent = text;
  return span;
}

function buttons() {
  return [...element('emails').querySelectorAll('button')];
}

function mark() {
  for (const button of buttons()) {
    if (button.dataset.id === shown?.id) {
      button.setAttribute('aria-current', 'true');
    } else {
      button.removeAttribute('aria-current');
    }
  }
}

function show(email) {
  shown = email;
  mark();
  element('email').hidden = email === null;
  if (email === null) {
    return;
  }
  element('subject').textContent = email.subject || '(no subject)';
  element('facts').replaceChildren(
    ...fact('From', email.from),
    ...fact('To', email.to),
    ...fact('At', new Date(email.at).toLocaleString()),
    ...email.attachments.flatMap((file, position) => fact('Attachment', link(email, file, position))),
    ...Object.entries(email.headers).flatMap(([name, value]) => fact(name, value)),
    ...Object.entries(email.tags).flatMap(([name, value]) => fact(`${name} (tag)`, value)));
  showAs(email.html ? form : 'text');
}

function fact(name, value) {
  const term = document.createElement('dt');
  term.textContent = name;
  const description = document.createElement('dd');
  description.append(value);
  return [term, description];
}

const addressOf = (email, position) => `api/messages/${email.id}/attachments/${position}`;

function link(email, file, position) {
  const link = document.createElement('a');
  link.href = addressOf(email, position);
  link.textContent = file.fileName;
  return link;
}

// A browser does not know the addresses that begin with cid:, so they are replaced by data URIs.
async function withPictures(email) {
  let html = email.html;
  for (const [position, file] of email.attachments.entries()) {
    const response = file.contentId && await fetch(addressOf(email, position)).catch(() => null);
    if (response?.ok) {
      const uri = await dataUri(new Blob([await response.blob()], { type: file.contentType }));
      html = html.replaceAll(`cid:${file.contentId}`, () => uri);
    }
  }
  return html;
}

function dataUri(blob) {
  return new Promise((resolve) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result));
    reader.readAsDataURL(blob);
  });
}

async function showAs(chosen) {
  for (const button of element('forms').querySelectorAll('button')) {
    button.setAttribute('aria-pressed', String(button.dataset.form === chosen));
    button.disabled = shown[button.dataset.form === 'text' ? 'text' : 'html'] === '';
  }
  element('html').hidden = chosen !== 'html';
  element('text').hidden = chosen === 'html';
  element('text').textContent =
    chosen === 'text' ? shown.text : chosen === 'source' ? shown.html : '';
  const email = shown;
  const html = chosen === 'html' ? `<base target="_blank">${await withPictures(email)}` : '';
  if (email === shown) {
    element('html').srcdoc = html;
  }
}

async function showFromAddress() {
  const id = location.hash.slice(1);
  if (!id) {
    return;
  }
  const response = await fetch(`api/messages/${encodeURIComponent(id)}`).catch(() => null);
  if (response?.ok) {
    show(await response.json());
  }
}

function movePage(pages) {
  offset = Math.max(0, offset + pages * PAGE_SIZE);
  refresh();
}

let typing;
element('words').addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(() => {
    offset = 0;
    refresh();
  }, DEBOUNCE_MS);
});
element('filter').addEventListener('submit', (event) => event.preventDefault());
element('newer').addEventListener('click', () => movePage(-1));
element('older').addEventListener('click', () => movePage(1));
element('empty').addEventListener('click', async () => {
  if (confirm('Delete all emails?')) {
    await fetch('api/messages', { method: 'DELETE' });
    history.replaceState(null, '', location.pathname);
    show(null);
    refresh();
  }
});
element('forms').addEventListener('click', (event) => {
  if (event.target.dataset.form) {
    form = event.target.dataset.form;
    showAs(form);
  }
});
window.addEventListener('hashchange', showFromAddress);
document.addEventListener('visibilitychange', () => document.hidden || refresh());
setInterval(() => document.hidden || isLoading || refresh(), REFRESH_MS);

showFromAddress();
refresh();
