'use strict';

const REFRESH_MS = 2000;

const isKorean = navigator.language.startsWith('ko');
const t = (en, ko) => (isKorean ? ko : en);
const element = (id) => document.getElementById(id);

const FAULTS = {
  KILL: t('Kill', '강제 종료'),
  START: t('Start', '시작'),
  CUT_OFF: t('Pause for 30 s', '30초 동안 끊기'),
  SLOW_SUPPLIER: t('Slow down supplier', '공급처 늦추기'),
  FAST_SUPPLIER: t('Restore supplier speed', '공급처 되돌리기'),
  DECLINE_CARDS: t('Decline cards', '카드 거절하기'),
  ACCEPT_CARDS: t('Accept cards', '카드 승인하기'),
};

const STATES = {
  ready: t('ready', '정상'),
  starting: t('starting', '시작 중'),
  'not ready': t('not ready', '준비 안 됨'),
  failed: t('failed', '실패'),
  stopped: t('stopped', '멈춤'),
  'cut off': t('paused', '끊김'),
};

const NAMES = {
  'all-in-one': t('all services', '모든 서비스'),
  simulators: t('supplier and mailbox', '공급처와 메일함'),
  payments: t('payment provider', '결제 회사'),
};

const PURCHASES = {
  PAID: t('paid', '결제 완료'),
  DECLINED: t('card declined', '카드 거절'),
  SOLD_OUT: t('sold out', '품절'),
  WAITING: t('accepted, pending', '접수, 나중에 결정'),
  FAILED: t('no response, retried', '응답 없음, 다시 시도'),
};

const make = (tag, text, properties = {}) =>
  Object.assign(document.createElement(tag), { textContent: text, ...properties });

async function refresh() {
  const answer = await fetch('state').catch(() => undefined);
  element('panel').hidden = !answer?.ok;
  element('login').hidden = answer?.status !== 401;
  if (answer?.ok) {
    show(await answer.json());
    say('');
  } else if (answer?.status === 401) {
    const port = await answer.text();
    element('login').firstElementChild.href = `http://${location.hostname}:${port}/console`;
    say('');
  } else {
    say(answer ? await answer.text() : t('The fault injection server is not responding', '이 화면의 서버가 응답하지 않습니다'));
  }
}

function say(problem) {
  if (element('problem').textContent !== problem) {
    element('problem').textContent = problem;
  }
}

function show({ processes, results: { purchases, audit } }) {
  element('broken').textContent = audit.checkedAt ? audit.broken.length : '–';
  element('broken').className = audit.broken.length ? 'some' : '';
  element('names').replaceChildren(...audit.broken.map((name) => make('li', name)));
  element('audit').textContent = told(audit);
  element('purchases').replaceChildren(
    ...Object.entries(PURCHASES).flatMap(([result, label]) => [
      make('dt', label),
      make('dd', purchases[result] ?? 0),
    ]));
  const shown = JSON.stringify(processes);
  if (element('processes').dataset.shown !== shown) {
    const focused = document.activeElement?.id;
    element('processes').dataset.shown = shown;
    element('processes').replaceChildren(...processes.map(row));
    if (focused) {
      element(focused)?.focus();
    }
  }
}

function told({ checkedAt, waiting }) {
  if (!checkedAt) {
    return t('The audit has not run yet', '아직 점검하지 않았습니다');
  }
  const time = new Date(checkedAt).toLocaleTimeString();
  const checked = t(`Checked at ${time}.`, `${time} 점검.`);
  return waiting
    ? `${checked} ${t(`Orders are catching up. Pending checks: ${waiting}.`,
      `밀린 주문을 처리하는 중이라 규칙 ${waiting}개를 기다립니다.`)}`
    : checked;
}

function row({ name, state, faults }) {
  const item = document.createElement('li');
  item.append(
    make('b', NAMES[name] ?? name),
    make('span', STATES[state] ?? state, { className: state === 'ready' ? 'state' : 'state down' }),
    ...faults.map((fault, place) => {
      const button = make('button', FAULTS[fault], { type: 'button', id: `${name}-${place}` });
      button.setAttribute('aria-label', `${FAULTS[fault]}: ${NAMES[name] ?? name}`);
      button.addEventListener('click', () => inject(fault, name));
      return button;
    }));
  return item;
}

async function inject(fault, name) {
  const answer = await fetch(`${fault}/${encodeURIComponent(name)}`, { method: 'POST' })
    .catch(() => undefined);
  await refresh();
  if (answer && !answer.ok) {
    say(await answer.text());
  }
}

if (isKorean) {
  document.documentElement.lang = 'ko';
  for (const text of document.querySelectorAll('[data-ko]')) {
    text.textContent = text.dataset.ko;
  }
}

async function repeat() {
  if (!document.hidden) {
    await refresh();
  }
  setTimeout(repeat, REFRESH_MS);
}

repeat();
