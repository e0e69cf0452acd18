-- The terms under which the order was discounted; see PromoCodeTerms.
alter table redemption add column terms jsonb;
