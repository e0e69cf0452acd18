/** Offers a file for saving. */
export function saveFile(name: string, type: string, content: string | Blob) {
  const link = document.createElement("a");
  link.download = name;
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.click();
  URL.revokeObjectURL(link.href);
}
