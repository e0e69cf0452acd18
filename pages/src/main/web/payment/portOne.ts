import type Sdk from "@portone/browser-sdk/v2";
import type { CashReceiptType, PaymentRequest } from "@portone/browser-sdk/v2";
import type { PaymentSession } from "../common/api";
import type { Member } from "../common/member";
import { loadScript, type Pay } from "./script";

const SCRIPT = "https://cdn.portone.io/v2/browser-sdk.js";

declare const PortOne: typeof Sdk;

const load = async () => void (typeof PortOne === "undefined" && (await loadScript(SCRIPT)));

/**
 * Opens PortOne's window in which a member is identified.
 *
 * @returns what went wrong before the window opened
 */
export async function openIdentification(parameters: Record<string, string>) {
  await load();
  const response = await PortOne.requestIdentityVerification({
    storeId: parameters.storeId!,
    channelKey: parameters.channelKey!,
    identityVerificationId: parameters.identityVerificationId!,
    // KG Inicis demands it: the member says in the window who they are.
    bypass: { inicisUnified: { flgFixedUser: "N" } },
    redirectUrl: `${location.origin}/identify`,
    forceRedirect: true,
  });
  return refusalIn(response);
}

/** The request suits all Korean payment companies: see the table in docs/payments.md. The browser
 * comes back to this page with what the customer approved. */
export async function preparePortOne(
  id: string,
  { amount, parameters = {} }: PaymentSession,
  member: Member,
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
      orderName: `WineMall ${id.slice(-8).toUpperCase()}`,
      productType: "REAL",
      // The end of an id is its random part.
      customer: {
        customerId: member.id.replaceAll("-", "").slice(-20),
        fullName,
        phoneNumber,
        email,
      },
      ...cashReceipt(parameters, phoneNumber),
      redirectUrl: `${location.origin}/pay/${id}`,
      forceRedirect: true,
    };
    return { refusal: refusalIn(await PortOne.requestPayment(request)) };
  };
}

/** Cards need none. */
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

const refusalIn = (
  response: { code?: string | undefined; message?: string | undefined } | undefined,
) => (response?.code === undefined ? undefined : (response.message ?? ""));
