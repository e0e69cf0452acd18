-- True during an inquiry, when the provider still accepts refunds.
alter table dispute add column refundable boolean not null default false;

-- The payment providers from which a correctly signed webhook has arrived.
create table payment_webhook_receipt (
    provider text    not null,
    test     boolean not null, -- in trial mode
    primary key (provider, test)
);
