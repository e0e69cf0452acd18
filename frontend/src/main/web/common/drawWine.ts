import type { Wine } from "./api";

/** The fields of a wine that its picture depends on. */
type DrawnWine = Pick<Wine, "name" | "producer" | "type" | "country" | "region" | "vintage">;

type Picture = { src: string; width: number; height: number };

type Random = ReturnType<typeof randomFrom>;
type Colours = { paper: string; ink: string; second: string };
type Box = { x: number; y: number; width: number; height: number };
type Label = Box & Colours;
type Motif = (label: Label, wine: DrawnWine, random: Random) => string;
type LabelStyle = (label: Label, wine: DrawnWine, random: Random, motif: Motif) => string;
type Style = [draw: LabelStyle, heightMax: number, colours: Colours[], motif?: Motif];

/**
 * Draws a wine's bottle with its label, so that every wine has a picture without a photograph.
 *
 * The same wine always gets the same picture. Another vintage of it gets the same label with another
 * year. Shape and colour of the glass follow the type and the region, as on a real shelf.
 *
 * @param view "label" is a close-up for small places such as the line of an order
 */
export function drawWine(wine: DrawnWine, view: "bottle" | "label" = "bottle"): Picture {
  if (wine.type === "GOODS") return drawBox(view === "label" ? 200 : GROUND);
  const random = randomFrom(`${wine.producer}|${wine.name}`);
  const bottle = bottleOf(wine, random);
  const { half, shoulder } = bottle;
  const [draw, heightMax, colours, motif = crest] = styleOf(wine, random);
  const height = Math.min(heightMax, GROUND - 24 - shoulder);
  const label = {
    x: CENTRE - half + 1.5,
    y: (shoulder + GROUND) / 2 - height / 2 + 4,
    width: 2 * half - 3,
    height,
    ...random.of(colours),
  };
  const side = Math.max(2 * half, height) + 12;
  const box =
    view === "label"
      ? { x: CENTRE - side / 2, y: label.y + (height - side) / 2, width: side, height: side }
      : { x: CENTRE - half - 1, y: 0, width: 2 * half + 2, height: GROUND };
  const background =
    view === "label"
      ? `<path fill="${bottle.glass}" d="M${round(box.x)} 0h${round(side)}v${GROUND}h${-round(side)}z"/>`
      : glass(bottle);
  const viewBox = [box.x, box.y, box.width, box.height].map(round).join(" ");
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${viewBox}">${background}${draw(label, wine, random, motif)}</svg>`;
  return {
    src: `data:image/svg+xml,${encodeURIComponent(svg)}`,
    width: box.width,
    height: box.height,
  };
}

const CENTRE = 80;
const GROUND = 440;

/** Draws a box with a ribbon, standing at the bottom of a picture of this height. */
function drawBox(height: number): Picture {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 ${200 - height} 200 ${height}"><path fill="#c9a06a" d="M20 80h160v120H20z"/><path fill="#dbb784" d="M10 50h180v36H10z"/><path fill="#7a1f35" d="M88 50 55 14l45 26 45-26-33 36v150H88z"/></svg>`;
  return { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, width: 200, height };
}

/* The bottle */

/**
 * The bottle shapes. Each has the y of its top, of the end of its neck and of the start of its
 * body, and half the widths of neck and body.
 */
const SHAPES = {
  bordeaux: { top: 26, neck: 122, shoulder: 172, slim: 12, half: 56, curve: [0.55, 0.85] },
  burgundy: { top: 30, neck: 112, shoulder: 246, slim: 12, half: 60, curve: [0.5, 0.62] },
  champagne: { top: 14, neck: 104, shoulder: 250, slim: 13, half: 64, curve: [0.55, 0.6] },
  flute: { top: 9, neck: 104, shoulder: 282, slim: 11, half: 47, curve: [0.45, 0.55] },
  port: { top: 66, neck: 142, shoulder: 186, slim: 14, half: 55, curve: [0.5, 0.9] },
  small: { top: 92, neck: 176, shoulder: 222, slim: 11, half: 46, curve: [0.55, 0.85] },
} satisfies Record<string, Record<string, number | [number, number]>>;

const GLASS = {
  green: "#22332a",
  black: "#1b1d1f",
  amber: "#4a3018",
  leaf: "#5f6b3c",
  pale: "#c6c78f",
  rose: "#ecb3a2",
  gold: "#cf9537",
};

const SLOPING =
  "Burgundy|Beaujolais|Rhône|Loire|Oregon|Otago|Piedmont|Etna|Margaret|Casablanca|Santa|Bandol";

/** Chooses a wine's bottle by matching "TYPE Country region". The first match wins. */
const BOTTLES: [which: RegExp, shape: keyof typeof SHAPES, glasses: (keyof typeof GLASS)[]][] = [
  [/^SPARKLING/, "champagne", ["green", "green", "black"]],
  [/^FORTIFIED.*Jerez/, "port", ["green", "amber"]],
  [/^FORTIFIED/, "port", ["black"]],
  [/^(WHITE|DESSERT).*Rhein/, "flute", ["amber"]],
  [/^(WHITE|DESSERT).*(Germany|Alsace|Wachau)/, "flute", ["leaf"]],
  [/^DESSERT/, "small", ["gold"]],
  [RegExp(`^ROSE.*(${SLOPING})`), "burgundy", ["rose"]],
  [/^ROSE/, "bordeaux", ["rose"]],
  [RegExp(`^WHITE.*(${SLOPING})`), "burgundy", ["leaf", "leaf", "pale"]],
  [/^WHITE/, "bordeaux", ["leaf", "leaf", "pale"]],
  [RegExp(SLOPING), "burgundy", ["green", "green", "black"]],
  [/^/, "bordeaux", ["green", "green", "black"]],
];

const CAPSULES = ["#5c1a22", "#1d1d1f", "#9a7b3c", "#22382d", "#22324a", "#b9b4a8", "#7a2f1f"];

function bottleOf({ type, country, region }: DrawnWine, random: Random) {
  const [, shape, glasses] = BOTTLES.find(([which]) => which.test(`${type} ${country} ${region}`))!;
  return {
    ...SHAPES[shape],
    shape,
    glass: GLASS[random.of(glasses)],
    capsule: random.of(CAPSULES),
  };
}

function glass(bottle: ReturnType<typeof bottleOf>) {
  const { shape, top, neck, shoulder, slim, half, curve, glass, capsule } = bottle;
  const drop = shoulder - neck;
  /**
   * Draws the right side of the bottle from top to bottom or, mirrored, the left side from bottom
   * to top.
   */
  const side = (sign: number) => {
    const x = (d: number) => round(CENTRE + sign * d);
    const [upper, lower] = [round(neck + drop * curve[0]), round(shoulder - drop * curve[1])];
    return sign > 0
      ? `V${neck}C${x(slim)} ${upper} ${x(half)} ${lower} ${x(half)} ${shoulder}V${GROUND - 7}Q${x(half)} ${GROUND} ${x(half - 7)} ${GROUND}`
      : `H${x(half - 7)}Q${x(half)} ${GROUND} ${x(half)} ${GROUND - 7}V${shoulder}C${x(half)} ${lower} ${x(slim)} ${upper} ${x(slim)} ${neck}V${top}Z`;
  };
  const foil = shape === "champagne" ? neck + 34 : top + (shape === "port" ? 40 : 62);
  const widening = shape === "champagne" ? 4.5 : 0;
  return (
    // The outline is light, so that dark glass is visible on a dark page.
    `<path fill="${glass}" stroke="#fff" stroke-opacity=".3" d="M${CENTRE - slim} ${top}H${CENTRE + slim}${side(1)}${side(-1)}"/>` +
    // The highlights on neck and body come from a light on the left.
    `<path fill="none" stroke="#fff" stroke-linecap="round" stroke-opacity=".2" stroke-width="4" d="M${CENTRE - half + 9} ${shoulder + 4}V${GROUND - 14}"/>` +
    `<path fill="${capsule}" d="M${CENTRE - slim - 1} ${top}q0-6 6-6h${2 * slim - 10}q6 0 6 6V${foil}q${-slim - 1} ${3 + widening} ${-2 * slim - 2} 0z"/>` +
    `<path fill="none" stroke="#fff" stroke-opacity=".22" stroke-width="2.5" d="M${CENTRE - slim + 4} ${top + 2}V${foil - 3}"/>` +
    `<path stroke="#000" stroke-opacity=".25" d="M${CENTRE - slim - 1} ${top + 14}h${2 * slim + 2}"/>`
  );
}

/* The label */

const IVORY = { paper: "#f3ead6", ink: "#2a211b", second: "#7d2a26" };
const WHITE = { paper: "#faf8f2", ink: "#1f2326", second: "#8a6a2f" };
const BUFF = { paper: "#e6d5b0", ink: "#33241a", second: "#7a2f1f" };
const GREY = { paper: "#dfddd5", ink: "#24272a", second: "#4b5a4c" };
const NIGHT = { paper: "#201f1e", ink: "#e9dcbc", second: "#b8975a" };
const BRICK = { paper: "#a3402f", ink: "#fbf1e0", second: "#f0c98a" };
const SEA = { paper: "#28465c", ink: "#f5f0e2", second: "#e2b45f" };
const OCHRE = { paper: "#d19a3c", ink: "#2b2014", second: "#6d2417" };
const BLUSH = { paper: "#f6e6de", ink: "#4a2a2a", second: "#b5604c" };
const MOSS = { paper: "#3c5140", ink: "#f4efdf", second: "#d9b768" };

/**
 * Chooses a wine's label by matching "Country region". The first match wins. Each label has a
 * style, a height, colours and a picture.
 */
const STYLES: [where: RegExp, ...styles: Style[]][] = [
  [/Port$|Madeira/, [stencil, 150, [NIGHT]]],
  [
    /Champagne|Franciacorta|United Kingdom/,
    [shield, 118, [IVORY, WHITE, OCHRE, NIGHT]],
    [classic, 108, [WHITE, IVORY], crest],
  ],
  [
    /Bordeaux|Napa|Maipo|Stellenbosch|Bekaa/,
    [classic, 146, [IVORY, WHITE, BUFF], chateau],
    [yearFirst, 140, [WHITE, IVORY]],
  ],
  [/Provence/, [landscape, 120, [BLUSH, WHITE], waves], [yearFirst, 116, [BLUSH, WHITE]]],
  [
    /Germany|Austria|Alsace/,
    [landscape, 108, [WHITE, IVORY], slopes],
    [classic, 104, [WHITE, BUFF], crest],
  ],
  [/France/, [classic, 112, [IVORY, BUFF], crest], [yearFirst, 110, [WHITE, IVORY]]],
  [
    /Sicily|Rías|Vinho|Greece|New Zealand|Korea/,
    [landscape, 124, [WHITE, SEA], waves],
    [numerals, 120, [WHITE, SEA]],
  ],
  [
    /Italy/,
    [yearFirst, 132, [WHITE, IVORY, NIGHT]],
    [classic, 132, [BUFF, WHITE], crest],
    [landscape, 132, [IVORY, OCHRE], slopes],
  ],
  [
    /Spain/,
    [classic, 128, [BUFF, IVORY], crest],
    [landscape, 128, [BRICK, IVORY], sun],
    [numerals, 124, [WHITE, NIGHT]],
  ],
  [
    /Chile|Argentina/,
    [landscape, 132, [WHITE, OCHRE, NIGHT], peaks],
    [numerals, 128, [BRICK, WHITE]],
  ],
  [
    /^/,
    [landscape, 126, [IVORY, MOSS, WHITE], slopes],
    [landscape, 126, [OCHRE, GREY], sun],
    [numerals, 126, [GREY, BRICK, MOSS]],
    [yearFirst, 126, [WHITE, GREY]],
  ],
];

function styleOf({ country, region }: DrawnWine, random: Random) {
  const [, ...styles] = STYLES.find(([where]) => where.test(`${country} ${region}`))!;
  return random.of(styles);
}

/**
 * Draws a framed label with a picture at the top, the name in the middle, and the origin and year
 * below.
 */
function classic(label: Label, wine: DrawnWine, random: Random, motif: Motif) {
  const { x, y, width, height, ink, second } = label;
  const upper = height * 0.3;
  const name = fit(wine.name, width - 16, height - upper - 38, 15, 7);
  return (
    sheet(label) +
    line(`M${x + 5} ${y + 5}h${width - 10}v${height - 10}h${10 - width}z`, second, 0.8) +
    motif({ ...label, x: CENTRE - 26, y: y + 11, width: 52, height: upper - 6 }, wine, random) +
    text(name, y + upper + (height - upper - 30) / 2 + 3, ink) +
    text(fit(lastPlace(wine).toUpperCase(), width - 22, 8, 6.5, 4, 1), y + height - 23, ink) +
    text(fit(year(wine), width, 10, 9.5, 9), y + height - 13, second)
  );
}

/**
 * Draws a label with a large year at the top, the name between two lines, and the producer at the
 * bottom.
 */
function yearFirst(label: Label, wine: DrawnWine) {
  const { x, y, width, height, ink, second } = label;
  return (
    sheet(label) +
    text(fit(year(wine), width, 20, 18, 18, 2), y + 17, second) +
    line(
      `M${x + 11} ${y + 31}H${x + width - 11}M${x + 11} ${y + height - 18}H${x + width - 11}`,
      ink,
      0.7,
    ) +
    text(fit(wine.name, width - 12, height - 56, 16, 7), y + (31 + height - 18) / 2, ink) +
    text(fit(wine.producer, width - 16, 9, 7.5, 4), y + height - 9, ink)
  );
}

/** Draws a label with a picture across its whole width and the name below it. */
function landscape(label: Label, wine: DrawnWine, random: Random, motif: Motif) {
  const { y, width, height, ink, second } = label;
  const name = fit(wine.name, width - 12, height * 0.42, 14.5, 7);
  const upper = height - name.high - 24;
  return (
    sheet(label) +
    motif({ ...label, height: upper }, wine, random) +
    text(name, y + upper + name.high / 2 + 5, ink) +
    text(fit(year(wine), width, 10, 9, 9, 1), y + height - 10, second)
  );
}

/** Draws a label with the year as two large pairs of digits and the name at the bottom. */
function numerals(label: Label, wine: DrawnWine, random: Random) {
  if (!wine.vintage) return classic(label, wine, random, crest);
  const { x, y, width, height, ink, second } = label;
  const name = fit(wine.name, width - 12, 26, 11.5, 6.5);
  const upper = height - name.high - 10;
  const size = Math.min(upper / 1.68, width * 0.54);
  const pair = (digits: string, at: number, anchor: string, baseline: number) =>
    `<text font-family="${SERIF}" font-size="${round(size)}" text-anchor="${anchor}" x="${at}" y="${round(baseline)}" fill="${second}">${digits}</text>`;
  return (
    sheet(label) +
    pair(year(wine).slice(0, 2), x + 8, "start", y + upper / 2 - 1) +
    pair(year(wine).slice(2), x + width - 8, "end", y + upper - 5) +
    line(`M${x + 8} ${round(y + upper + 1)}H${x + width - 8}`, ink, 0.7) +
    text(name, y + upper + 2 + (name.high + 6) / 2, ink)
  );
}

/** A label in the form of a shield, for sparkling wines. */
function shield({ x, y, width, height, paper, ink, second }: Label, wine: DrawnWine) {
  const path = (inset: number) => {
    const [left, right] = [x + inset, x + width - inset];
    const [top, foot] = [y + inset, y + height - inset];
    return `M${left} ${top}Q${CENTRE} ${top + 9} ${right} ${top}V${foot - 22}Q${right - 6} ${foot - 6} ${CENTRE} ${foot}Q${left + 6} ${foot - 6} ${left} ${foot - 22}Z`;
  };
  return (
    `<path fill="${paper}" d="${path(0)}"/>` +
    line(path(4.5), second, 0.9) +
    text(fit(lastPlace(wine).toUpperCase(), width - 30, 8, 6, 4, 1.4), y + 20, second) +
    text(fit(wine.producer, width - 18, 34, 18, 8), y + 43, ink) +
    text(fit(wine.name, width - 22, 20, 9, 5), y + 70, ink) +
    text(fit(year(wine), width, 10, 9.5, 9), y + height - 17, second)
  );
}

/** White letters painted on the glass, as on old bottles of port. */
function stencil({ x, y, width, height }: Label, wine: DrawnWine) {
  const paint = "#ece6d6";
  const name = fit(wine.producer.toUpperCase(), width - 10, 40, 17, 8, 0.6);
  const kind = fit(wine.name, width - 14, 34, 11, 6);
  return (
    text(name, y + name.high / 2, paint) +
    line(`M${x + 10} ${round(y + name.high + 7)}H${x + width - 10}`, paint, 1) +
    text(kind, y + name.high + 14 + kind.high / 2, paint) +
    (wine.vintage ? text(fit(year(wine), width, 30, 27, 27, 1), y + height - 16, paint) : "")
  );
}

/* The pictures on labels. Each is drawn into the box { x, y, width, height }. */

function chateau({ x, y, width, height, ink }: Label, _: DrawnWine, random: Random) {
  const base = y + height;
  const body = Math.min(height * 0.55, 20);
  const windows = random.of([5, 7]);
  const step = (width - 16) / windows;
  const tower = (at: number) => `M${at} ${base}V${round(base - body - 3)}l4-8 4 8V${base}`;
  let d = `M${x + 8} ${base}V${round(base - body)}H${x + width - 8}V${base}M${x + 4} ${round(base - body)}l6-5H${x + width - 10}l6 5`;
  for (let i = 0; i < windows; i++) {
    d += `M${round(x + 8 + step * (i + 0.5))} ${round(base - body * 0.75)}v${round(body * 0.35)}`;
  }
  d +=
    tower(x) +
    tower(x + width - 8) +
    `M${CENTRE - 5} ${round(base - body - 5)}l5-6 5 6M${x - 10} ${base}H${x + width + 10}`;
  return line(d, ink, 0.8);
}

function crest({ y, height, ink, second }: Label, _: DrawnWine, random: Random) {
  const size = Math.max(10, Math.min(height, 30));
  const half = size * 0.42;
  const [l, r] = [CENTRE - half, CENTRE + half];
  const [t, b] = [y + (height - size) / 2, y + (height + size) / 2];
  const outline = `M${l} ${t}H${r}V${t + size * 0.55}Q${r} ${b - size * 0.12} ${CENTRE} ${b}Q${l} ${b - size * 0.12} ${l} ${t + size * 0.55}Z`;
  const charge = random.of([
    `M${l} ${t + size * 0.62}L${CENTRE} ${t + size * 0.32}L${r} ${t + size * 0.62}`,
    `M${l} ${t + size * 0.35}H${r}M${CENTRE} ${t + size * 0.35}V${b}`,
    `M${l} ${t}L${r - 1} ${t + size * 0.72}`,
  ]);
  return line(numbers(outline), ink, 0.9) + line(numbers(charge), second, 2);
}

function slopes({ x, y, width, height, ink, second }: Label, _: DrawnWine, random: Random) {
  const right = x + width;
  const sunAt = random.between(0.25, 0.75);
  const crestAt = random.between(0.35, 0.6);
  const top = y + height * 0.42;
  let rows = "";
  for (let i = 0; i <= 9; i++) {
    rows += `M${x + (width * i) / 9} ${y + height}Q${x + width * crestAt} ${y + height * 0.75} ${x + width * (0.3 + i * 0.05)} ${top + 4 + Math.abs(i - 5) * 0.7}`;
  }
  return (
    `<circle cx="${round(x + width * sunAt)}" cy="${round(top - 4)}" r="8" fill="${second}"/>` +
    `<path fill="${ink}" fill-opacity=".9" d="${numbers(`M${x} ${top + 14}Q${x + width * crestAt} ${top - 10} ${right} ${top + 12}V${y + height}H${x}Z`)}"/>` +
    line(numbers(rows), "#fff", 0.5, 0.55)
  );
}

function peaks({ x, y, width, height, ink, second }: Label, _: DrawnWine, random: Random) {
  const count = 5;
  let d = `M${x} ${y + height}V${y + height * 0.7}`;
  let snow = "";
  for (let i = 0; i < count; i++) {
    const peak = x + (width * (i + 0.5)) / count;
    const high = y + height * random.between(0.28, 0.55);
    d += `L${peak} ${high}L${x + (width * (i + 1)) / count} ${y + height * 0.7}`;
    snow += `M${peak - 3.5} ${high + 7}l3.5-7 3.5 7`;
  }
  return (
    `<path fill="${second}" d="${numbers(`${d}V${y + height}Z`)}"/>` +
    line(numbers(snow), ink, 1) +
    line(numbers(`M${x} ${y + height * 0.86}H${x + width}`), ink, 0.5)
  );
}

function waves({ x, y, width, height, ink, second }: Label, _: DrawnWine, random: Random) {
  const rows = random.of([5, 6, 7]);
  const step = width / 6;
  let d = "";
  for (let i = 0; i < rows; i++) {
    d += `M${x} ${y + height * (0.5 + (0.46 * i) / rows)}`;
    for (let j = 0; j < 6; j++) d += `q${step / 2} ${j % 2 ? 3.2 : -3.2} ${step} 0`;
  }
  return (
    `<circle cx="${round(x + width * random.between(0.3, 0.7))}" cy="${round(y + height * 0.3)}" r="7.5" fill="${second}"/>` +
    line(numbers(d), ink, 0.9)
  );
}

function sun({ y, height, second, ink }: Label, _: DrawnWine, random: Random) {
  const rays = random.of([12, 16, 24]);
  const middle = y + height * 0.54;
  const radius = height * 0.17;
  let d = "";
  for (let i = 0; i < rays; i++) {
    const angle = (2 * Math.PI * i) / rays;
    const sin = Math.sin(angle);
    const cos = Math.cos(angle);
    const to = radius * (i % 2 ? 1.7 : 2.2);
    d += `M${CENTRE + sin * radius * 1.3} ${middle - cos * radius * 1.3}L${CENTRE + sin * to} ${middle - cos * to}`;
  }
  return (
    `<circle cx="${CENTRE}" cy="${round(middle)}" r="${round(radius)}" fill="${second}"/>` +
    line(numbers(d), ink, 1)
  );
}

/* Helper functions */

const LEADING = 1.14;
const SERIF = "Georgia,'Noto Serif KR','Noto Serif CJK KR',serif";

function sheet({ x, y, width, height, paper }: Label) {
  return (
    `<path fill="${paper}" d="M${x} ${y}h${width}v${height}h${-width}z"/>` +
    // The sides of the label are shaded, because it curves around the bottle.
    `<path fill="#000" fill-opacity=".08" d="M${x} ${y}h4v${height}h-4zM${x + width - 7} ${y}h7v${height}h-7z"/>`
  );
}

function line(d: string, colour: string, width: number, opacity = 1) {
  return `<path fill="none" stroke="${colour}" stroke-width="${width}" stroke-opacity="${opacity}" d="${d}"/>`;
}

/** Draws lines of text below each other, centred vertically on the given height. */
function text(
  { lines, size, spacing, high }: ReturnType<typeof fit>,
  middle: number,
  colour: string,
) {
  const first = middle - high / 2 + size * (LEADING / 2 + 0.34);
  const rows = lines.map(
    (row, i) =>
      `<tspan x="${CENTRE}" y="${round(first + i * size * LEADING)}">${escape(row)}</tspan>`,
  );
  return `<text font-family="${SERIF}" font-size="${round(size)}"${spacing ? ` letter-spacing="${spacing}"` : ""} text-anchor="middle" fill="${colour}">${rows.join("")}</text>`;
}

/**
 * Breaks words into lines, in the largest font size that fits the box. Text that does not fit even
 * in the smallest size is cut off.
 */
function fit(
  words: string,
  width: number,
  height: number,
  sizeMax: number,
  sizeMin: number,
  spacing = 0,
) {
  for (let size = sizeMax; ; size -= 0.5) {
    const wide = (row: string) => widthOf(row, spacing / size) * size > width;
    let lines = [""];
    for (const word of words.split(" ")) {
      const longer = `${lines.at(-1)} ${word}`.trim();
      if (lines.at(-1) && wide(longer)) lines.push(word);
      else lines[lines.length - 1] = longer;
    }
    const room = Math.max(1, Math.floor(height / (size * LEADING)));
    const fits = lines.length <= room && !lines.some(wide);
    if (!fits && size > sizeMin) continue;
    lines = lines.slice(0, room).map((row) => {
      while (wide(row)) row = row.replace(/.…?$/u, "…");
      return row;
    });
    return { lines, size, spacing, high: lines.length * size * LEADING };
  }
}

/** Approximate width of a letter in a serif font, in em; the first match counts. */
const WIDTHS: [letters: RegExp, width: number][] = [
  [/[ijlft.,'’ ]/, 0.32],
  [/[MWmw@]/, 0.88],
  [/[A-ZÀ-Þ]/, 0.7],
  [/[\u1100-\uffff]/, 1],
  [/^/, 0.57],
];

/** Caches the widths, because [fit] measures the same letters thousands of times. */
const widthCache: Record<string, number> = {};

function widthOf(words: string, spacing: number) {
  let width = 0;
  for (const letter of words) {
    width += spacing + (widthCache[letter] ??= WIDTHS.find(([which]) => which.test(letter))![1]);
  }
  return width;
}

const year = ({ vintage }: DrawnWine) => (vintage ? String(vintage) : "N.V.");
const lastPlace = ({ region }: DrawnWine) => region.split(", ").at(-1)!;
const escape = (words: string) =>
  words.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
const round = (number: number) => Math.round(number * 10) / 10;
const numbers = (path: string) =>
  path.replace(/-?\d+\.\d+/g, (number) => String(round(Number(number))));

/** A random number generator that is seeded by a text (FNV-1a and mulberry32), so that a wine
 * always looks the same. */
function randomFrom(words: string) {
  let state = 0x811c9dc5;
  for (const letter of words) state = Math.imul(state ^ letter.codePointAt(0)!, 0x01000193);
  const next = () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };
  return {
    between: (from: number, to: number) => from + next() * (to - from),
    of: <T>(choices: T[]): T => choices[Math.floor(next() * choices.length)]!,
  };
}
