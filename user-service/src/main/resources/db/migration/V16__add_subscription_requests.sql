-- Whether a guest asked for the newsletter at the checkout.
alter table user_account add column subscription_requested boolean not null default false;
