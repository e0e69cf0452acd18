export type Language = "ko" | "en";

export const isLanguageChosen = () => localStorage.getItem("language") !== null;

export const language: Language = (
  localStorage.getItem("language") ?? navigator.language
).startsWith("ko")
  ? "ko"
  : "en";

document.documentElement.lang = language;

/** Chooses the language. The choice takes effect when the next page is loaded. */
export const speak = (next: Language) => localStorage.setItem("language", next);
