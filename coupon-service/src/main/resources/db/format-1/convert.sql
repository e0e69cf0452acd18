-- Campaigns, coupons, discount codes and their uses.

insert into campaign (id, name, discount_type, discount_value, discount_max, minimum_subtotal, valid_from,
    valid_until, created_at, issued, closed_at, closed_by, closed_reason, revoked_at)
select id, name, discount_type, discount_value, discount_max, minimum_subtotal, valid_from,
    valid_until, created_at, issued, closed_at, closed_by, closed_reason, revoked_at
from format_1.campaign;

insert into coupon (code, campaign_id, customer_id, claim_id, state, assigned_at, returned_at)
select code, campaign_id, customer_id, claim_id, case state when 'GIVEN_BACK' then 'RETURNED' else state end,
    assigned_at, given_back_at
from format_1.coupon order by assigned_at;

-- A code applied to all wines, and could not be edited.
insert into discount_code (id, code, discount_type, discount_value, discount_max, minimum_subtotal,
    full_price_only, uses_max, uses_per_customer, valid_from, valid_until, revision, created_at, closed_at)
select id, code, discount_type, discount_value, discount_max, minimum_subtotal,
    false, uses_max, uses_per_customer, valid_from, valid_until, 1, created_at, closed_at
from format_1.discount_code;

-- Only user-service can hash a mailbox. A use without a mailbox_hash counts for its account.
insert into redemption (order_id, coupon_code, discount_code_id, redeemed_by, code_revision, minimum_subtotal,
    state, discount, problem, redeemed_at, updated_at)
select order_id, coupon_code, discount_code_id, redeemed_by, code.revision, code.minimum_subtotal,
    case state when 'REFUSED' then 'REJECTED' else state end, discount,
    case problem when 'NOT_YOURS' then 'NOT_OWNER' else problem end, redeemed_at, updated_at
from format_1.redemption
left join discount_code code on code.id = discount_code_id
order by updated_at;

insert into code_guess (guesser, failures, since) select guesser, wrong, since from format_1.code_guess;
