-- One row for each violation of a rule, from the audit that finds it to the one that no longer does.
-- The row is kept afterwards, because it records what operators have decided.
create table audit_finding (
    id              uuid        primary key,
    rule            text        not null,
    subject         text        not null, -- the id of the order, wine or sale that it is about
    detail          text        not null,
    found_at        timestamptz not null,
    acknowledged_at timestamptz,
    acknowledged_by text,
    reason          text,
    repaired_at     timestamptz,          -- of the last repair that was run
    repaired_by     text,
    repair          text,
    resolved_at     timestamptz,
    constraint audit_finding_acknowledged_with_a_reason
        check (num_nulls(acknowledged_at, acknowledged_by, reason) in (0, 3))
);

create unique index audit_finding_unresolved on audit_finding (rule, subject)
    where resolved_at is null;
