import type { Api } from "../../common/api";
import { s, t } from "./translate";

/** Packing slips, the packing bench, and files of tracking numbers. */
export const packing = {
  boxOf: (order: string) => t(`Box of ${order}`, `${order} 합배송`),
  inSameBox: t("In the same box:", "함께 담을 주문:"),
  notInBox: t(
    "Added to this box, but not ready to be packed:",
    "합배송 주문 중 지금은 담지 않을 주문:",
  ),
  numberIsShared: t(
    "Another parcel has this number, and that is correct",
    "다른 주문과 같은 운송장 번호가 맞습니다",
  ),
  undoShipment: t("It has not left after all", "발송 처리 취소"),
  undoShipmentNow: t("Withdraw the shipment", "발송 처리 취소하기"),
  undoShipmentDetail: t(
    "The order will need to be shipped again. The customer is told by email.",
    "주문이 발송 대기로 돌아가고 고객에게 이메일로 알립니다.",
  ),
  undoDelivery: t("It has not arrived after all", "배송 완료 취소"),
  undoDeliveryNow: t("Mark as on its way", "배송 중으로 되돌리기"),
  undoDeliveryDetail: t(
    "The return period starts again when you record the real delivery.",
    "반품 기간은 실제 배송 완료를 기록한 때부터 다시 계산합니다.",
  ),
  undoReadiness: t("It is not ready after all", "수령 준비 취소"),
  undoReadinessNow: t("Mark as not ready", "준비 중으로 되돌리기"),
  undoReadinessDetail: t(
    "The pick-up code and its deadline are cancelled. The customer is told by email.",
    "수령 코드와 기한이 취소되고 고객에게 이메일로 알립니다.",
  ),
  stepPrint: t("1. Print", "1. 출력"),
  stepPack: t("2. Pack", "2. 포장"),
  stepShip: t("3. Ship", "3. 발송"),
  slips: t("Packing slips", "포장 명세서"),
  slipsDetail: t(
    "One sheet for each order that is to be packed.",
    "포장할 주문마다 한 장씩 출력합니다.",
  ),
  printSlips: (count: number) =>
    count === 1
      ? t("Print the slip", "명세서 출력")
      : t(`Print ${count} slips`, `명세서 ${count}장 출력`),
  parcelOf: t("Parcel ____ of ____", "상자 ____ / ____"),
  howMany: t("Quantity", "수량"),
  pickupAt: t("Pick-up at", "수령 매장"),
  notChosen: t("Not chosen yet", "고객이 수령 방법을 고르지 않았습니다"),
  backToPacking: t("Back to the list", "목록으로"),
  allPacked: t("There are no orders to pack.", "포장할 주문이 없습니다."),
  startPacking: t("Pack the first order", "첫 주문부터 포장하기"),
  checkBottles: t("Scan or tick", "검수하기"),
  scanSlip: t("Or scan a slip, or type its order number", "또는 명세서 스캔, 주문 번호 입력"),
  noOrderUnder: (code: string) =>
    t(`No order has the number ${code}.`, `${code} 번호의 주문이 없습니다.`),
  packOrder: (id: string) => t(`Pack order ${id}`, `주문 ${id} 포장`),
  intoTheBox: t("Items to pack", "담을 와인"),
  scanBottle: t(
    "Scan each bottle, or tick the wines below",
    "병마다 스캔하거나 아래에서 체크하세요",
  ),
  notOfThisOrder: (code: string) =>
    t(
      `${code} does not match any wine in this order. Check the name and vintage, and tick the wine if they are correct.`,
      `${code}: 이 주문에 있는 와인의 번호가 아닙니다. 이름과 빈티지가 맞으면 직접 체크하세요.`,
    ),
  oneTooMany: (wine: string) =>
    t(
      `One too many of ${wine}. Put it back.`,
      `${wine}: 주문 수량보다 많습니다. 다시 꺼내 주세요.`,
    ),
  tickFirst: t(
    "Once everything is ticked, you can ship the order or mark it as ready here.",
    "모두 체크하면 여기에서 발송 또는 수령 준비 처리를 할 수 있습니다.",
  ),
  packedNowShip: t(
    "Packed. Scan or type the tracking number of each parcel.",
    "포장 완료. 상자마다 운송장 번호를 스캔하거나 입력하세요.",
  ),
  furtherParcel: (count: number) =>
    t(`Parcel ${count}, if there is one`, `${count}번째 상자 (있는 경우)`),
  shipParcels: (count: number) =>
    t(`Ship ${count} parcel${s(count)}`, `${count}상자 발송 처리하기`),
  shipLater: t("Ship later, next order", "나중에 발송, 다음 주문"),
  nextOrder: t("Next order", "다음 주문"),
  noOtherOrder: t("That was the last one: back to the list", "마지막 주문입니다: 목록으로"),
  leftOut: (order: string) =>
    t(
      `Order ${order} was cancelled in the meantime, so it is skipped.`,
      `${order} 주문은 그사이 취소되어 제외했습니다.`,
    ),
  mailToCome: t("Not written yet", "발송 전"),
  cancelledMeanwhile: t(
    "This order was cancelled. Do not send it; put its bottles back on the shelf.",
    "취소된 주문입니다. 발송하지 말고 와인을 제자리에 돌려놓으세요.",
  ),
  shipDetail: t(
    "Enter each tracking number as you pack, add them later in the list below, or upload them all at once:",
    "운송장 번호는 포장하면서, 아래 목록에서, 또는 파일로 한꺼번에 입력합니다.",
  ),
  numbersFromFile: t("Tracking numbers from a file", "운송장 파일 일괄 등록"),
  trackingFile: t("File (Excel or CSV)", "파일 (엑셀 또는 CSV)"),
  trackingFileHint: t(
    "Upload the carrier's file or the completed packing list. It needs a column for the order and one for the tracking number, which you can choose in the next step.",
    "택배사 파일이나 번호를 채운 포장 목록을 올려 주세요. 주문번호와 운송장번호가 있는 열은 다음 단계에서 선택할 수 있습니다.",
  ),
  sentWith: t("Sent with (if not stated in the file)", "택배사 (파일에 없을 때)"),
  shipFile: t("Ship these orders, and email their customers", "발송 처리하고 고객에게 알리기"),
  trackingFields: {
    order: t("Order number", "주문번호"),
    trackingNumber: t("Tracking number", "운송장번호"),
    carrier: t("Carrier of each row", "행별 택배사"),
  },
  fileRow: t("Row", "행"),
  rowsKnown: (count: number) =>
    t(`${count} row${s(count)} had already been imported.`, `${count}줄은 이미 등록되어 있습니다.`),
  rowsLeftOut: (count: number) =>
    t(`${count} row${s(count)} left out:`, `처리하지 못한 ${count}줄:`),
  parcelResults: {
    SHIPPED: t("Shipped.", "발송 처리했습니다."),
    UNCHANGED: t("Already shipped.", "이미 등록되어 있습니다."),
    UNKNOWN_ORDER: t("There is no such order.", "없는 주문입니다."),
    AMBIGUOUS_ORDER: t(
      "Two orders have this number. Ship it from the list.",
      "번호가 같은 주문이 있습니다. 목록에서 발송 처리하세요.",
    ),
    NO_NUMBER: t("It has no tracking number.", "운송장 번호가 없습니다."),
    DAMAGED_NUMBER: t(
      "This is not a valid tracking number. If Excel has shortened it, format its column as text, and enter it again.",
      "운송장 번호가 올바르지 않습니다. 엑셀이 숫자를 줄였다면 열 서식을 텍스트로 바꾸고 다시 입력하세요.",
    ),
    NO_CARRIER: t("It has no carrier.", "택배사가 없습니다."),
    TOO_MANY_PARCELS: t("The order has too many parcels.", "상자가 너무 많습니다."),
    SHIPPED_OTHERWISE: t(
      "It was shipped with another carrier. Correct that on the order's page.",
      "다른 택배사로 발송된 주문입니다. 주문 화면에서 수정하세요.",
    ),
    WITHDRAWN: t(
      "Its shipment with this number was withdrawn or corrected. If it has been sent since, ship it on the order's page.",
      "이 운송장의 발송은 취소되었거나 수정되었습니다. 실제로 발송했다면 주문 화면에서 발송 처리하세요.",
    ),
    NUMBER_IN_USE: t(
      "An order for another customer or address has this number. Compare it with the label.",
      "다른 고객이나 주소의 주문에 쓰인 번호입니다. 운송장을 확인하세요.",
    ),
    BOX_NOT_PACKED: t(
      "It shares a box with other orders. Check the box, mark it as packed, and send the file again.",
      "합배송 주문입니다. 상자를 확인하고 포장 완료 처리한 뒤 파일을 다시 올리세요.",
    ),
    WRONG_STATUS: t("It is not waiting to be shipped.", "발송할 수 있는 상태가 아닙니다."),
    ON_HOLD: t("It is on hold. Do not send it.", "보류된 주문입니다. 발송하지 마세요."),
    PICKUP: t("It is a pick-up order.", "방문 수령 주문입니다."),
    CONTENTS_CHANGED: t(
      "Bottles were cancelled or refunded. Take them out, mark it as packed, and upload the file again.",
      "취소되거나 환불된 와인이 있습니다. 상자에서 빼고 포장 완료 처리한 뒤 파일을 다시 올리세요.",
    ),
    ADDRESS_CHANGED: t(
      "Its address was changed. Compare the label, mark it as packed, and upload the file again.",
      "배송지가 바뀌었습니다. 운송장을 확인하고 포장 완료 처리한 뒤 파일을 다시 올리세요.",
    ),
  } satisfies Record<Api["ImportedParcel"]["result"], string>,
};
