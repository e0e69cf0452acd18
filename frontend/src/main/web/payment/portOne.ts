import type Sdk from "@portone/browser-sdk/v2";
import type { CashReceiptType, PaymentRequest } from "@portone/browser-sdk/v2";
import type { PaymentSession } from "../common/api";
import type { User } from "../common/user";
import { shop } from "../common/shop";
import { loadScript, type Pay } from "./script";

const SCRIPT = "https://cdn.portone.io/v2/browser-sdk.js";

const NAME_BYTES_MAX = 31;

/** The session storage key of the page from which this tab last opened PortOne's window. */
const OPENED_FROM = "portOneOpenedFrom";

declare const PortOne: typeof Sdk;

/** The loader of @portone/browser-sdk 0.1.11 never tries again after a failed download. */
const load = async () => void (typeof PortOne === "undefined" && (await loadScript(SCRIPT)));

/**
 * Opens PortOne's window in which a user is identified.
 *
 * @returns what went wrong before the window opened
 */
export async function openIdentification(parameters: Record<string, string>) {
  await load();
  sessionStorage.setItem(OPENED_FROM, location.pathname);
  const response = await PortOne.requestIdentityVerification({
    storeId: parameters.storeId!,
    channelKey: parameters.channelKey!,
    identityVerificationId: parameters.identityVerificationId!,
    // KG Inicis requires this flag. It lets users enter their own details in the window.
    bypass: { inicisUnified: { flgFixedUser: "N" } },
    redirectUrl: `${location.origin}/identify`,
    forceRedirect: true,
  });
  return rejectionIn(response);
}

/**
 * Prepares a payment request that works with all Korean payment companies (see the table in
 * docs/operations/payments.md). PortOne sends the browser back to this page with the payment that the customer
 * approved.
 */
export async function preparePortOne(
  id: string,
  { amount, parameters = {} }: PaymentSession,
  user: User,
): Promise<Pay> {
  await load();
  return async ({ fullName, phone, email }) => {
    const phoneNumber = phone!.replace(/^\s*\+82[\s-]*0?/, "0").replace(/\D/g, "");
    const request: PaymentRequest = {
      storeId: parameters.storeId!,
      channelKey: parameters.channelKey!,
      paymentId: parameters.paymentId!,
      payMethod: parameters.payMethod as PaymentRequest["payMethod"],
      currency: parameters.currency as PaymentRequest["currency"],
      totalAmount: amount,
      orderName: orderName(id),
      productType: "REAL",
      // The last characters of an id are used, because they are its random part.
      customer: {
        customerId: user.id.replaceAll("-", "").slice(-20),
        fullName,
        phoneNumber,
        email,
      },
      ...cashReceipt(parameters, phoneNumber),
      redirectUrl: `${location.origin}/pay/${id}`,
      forceRedirect: true,
    };
    sessionStorage.setItem(OPENED_FROM, location.pathname);
    return { rejection: rejectionIn(await PortOne.requestPayment(request)) };
  };
}

/** The shop's name and the order's number. Some payment companies accept no special characters, and
 * at most 40 bytes. */
function orderName(id: string) {
  const name = shop.shopName
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .normalize("NFC")
    .replace(/[^A-Za-z0-9가-힣]+/g, " ")
    .trim();
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(NAME_BYTES_MAX));
  return `${name.slice(0, read).trim()} ${id.slice(-8).toUpperCase()}`.trim();
}

/** Returns the options for a Korean cash receipt. Card payments do not need one. */
function cashReceipt(
  { payMethod, cashReceiptType }: Record<string, string>,
  phoneNumber: string,
): Pick<PaymentRequest, "transfer" | "easyPay"> {
  if (!cashReceiptType || payMethod === "CARD") return {};
  const receipt = {
    cashReceiptType: cashReceiptType as CashReceiptType,
    ...(cashReceiptType === "PERSONAL" && { customerIdentifier: phoneNumber }),
  };
  return payMethod === "TRANSFER" ? { transfer: receipt } : { easyPay: receipt };
}

/**
 * Returns the reason for a failure that PortOne reports by redirect, or undefined if nothing failed.
 * The reason is empty unless this tab opened the window, so that a link cannot put text on the page.
 */
export function rejectionAfterRedirect(query: URLSearchParams) {
  if (!query.has("code")) return undefined;
  const isExpected = sessionStorage.getItem(OPENED_FROM) === location.pathname;
  return (isExpected && (query.get("pgMessage") || query.get("message"))) || "";
}

const rejectionIn = (
  response: { code?: string | undefined; message?: string | undefined } | undefined,
) => (response?.code === undefined ? undefined : (response.message ?? ""));
