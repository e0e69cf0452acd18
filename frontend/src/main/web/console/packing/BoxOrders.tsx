import { OrderLink } from "../order/OrdersPage";
import { text } from "../text";
import type { Box } from "./box";

/** Names the other orders of a box, and says why some of them do not go into it now. */
export const BoxOrders = ({ of: { together, apart } }: { of: Box }) => (
  <>
    {together.length > 0 && (
      <p class="notice">
        {text.inSameBox}
        {together.map(({ id }) => (
          <>
            {" "}
            <OrderLink id={id} />
          </>
        ))}
      </p>
    )}
    {apart.length > 0 && (
      <p class="notice warning">
        {text.notInBox}
        {apart.map(({ id, status, hold }) => (
          <>
            {" "}
            <OrderLink id={id} /> ({hold ? text.holdReasons[hold] : text.orderStates[status]})
          </>
        ))}
      </p>
    )}
  </>
);
