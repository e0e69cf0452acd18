import { messages } from "../../messages";
import { shop } from "../../common/shop";

const text = messages.release;

export const AdmissionReceipt = ({ receipt }: { receipt: string }) => (
  <p class="soft">
    <a
      href={`data:application/jose,${encodeURIComponent(receipt)}`}
      download={`${shop.shopName}-receipt.txt`}
    >
      {text.saveReceipt}
    </a>{" "}
    {text.receiptDetail}
  </p>
);
