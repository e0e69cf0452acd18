import { RejectedError } from "../common/session";

/** The API's limit for the size of any request body. */
const BYTES_MAX = 256 * 1024;

/**
 * Redraws the photo so that it is small enough for a request. The result is upright, is a JPEG or
 * PNG whatever the original format, and has no location data.
 */
export async function scaled(file: File, sideMax: number): Promise<Blob> {
  const photo = await createImageBitmap(file).catch(() => {
    throw new RejectedError({ status: 422, code: "UNREADABLE_PHOTO" });
  });
  const { width, height } = photo;
  for (let scale = Math.min(1, sideMax / Math.max(width, height)); ; scale *= 0.75) {
    const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
    const context = canvas.getContext("2d")!;
    context.imageSmoothingQuality = "high";
    context.drawImage(photo, 0, 0, canvas.width, canvas.height);
    const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
    const isOpaque = data.every((value, index) => index % 4 < 3 || value === 255);
    const type = isOpaque ? "image/jpeg" : "image/png";
    const content = await canvas.convertToBlob({ type, quality: 0.85 });
    if (content.size <= BYTES_MAX) return content;
  }
}
