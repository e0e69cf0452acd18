/** Several of these appear in one header, so each list has the more specific names first. */
const DEVICES = ["iPhone", "iPad", "Android", "Mac", "Windows", "Linux"];

const BROWSERS: [mark: RegExp, name: string][] = [
  [/Edg(A|iOS)?\//, "Edge"],
  [/SamsungBrowser\//, "Samsung Internet"],
  [/Whale\//, "Whale"],
  [/OPR\//, "Opera"],
  [/Firefox\/|FxiOS\//, "Firefox"],
  [/Chrome\/|CriOS\//, "Chrome"],
  [/Safari\//, "Safari"],
];

export const deviceOf = (userAgent: string) => DEVICES.find((it) => userAgent.includes(it));

export const browserOf = (userAgent: string) =>
  BROWSERS.find(([mark]) => mark.test(userAgent))?.[1];
