-- Administrators also get notices about webhooks that fail.
alter table security_notice rename to administrator_notice;
alter table administrator_notice add column kind text not null default 'SECURITY_NOTICE';

alter table webhook_endpoint
    add column failing_since timestamptz, -- the first of the calls that have failed in a row
    add column reported_at   timestamptz not null default 'epoch'; -- the last mail about failures

-- Version 1.0.0 cannot list an endpoint with a topic that it does not know.
insert into version_guard (migration, description, query)
values ('V4__report_failing_webhooks.sql',
        'webhooks with the topic CUSTOMERS',
        $$select from webhook_endpoint where 'CUSTOMERS' = any(topics)$$);
