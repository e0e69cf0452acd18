-- Version 1.0.0 cannot list an endpoint with a topic that it does not know.
insert into version_guard (migration, description, query)
values ('V5__guard_invoice_webhooks.sql',
        'webhooks with the topic INVOICES',
        $$select from webhook_endpoint where 'INVOICES' = any(topics)$$);
