-- The records of each partition that a consumer has handled and answered (ADR 70). Unlike the offsets
-- in Kafka, these rows go back in time together with the effects of the records.
create table handled_offsets (
    consumer         text           not null,
    topic            text           not null,
    record_partition integer        not null,
    offsets          int8multirange not null,
    -- The newest timestamp of these records. A record that is newer is not one of them, whatever its offset.
    newest_sent_at   timestamptz    not null,

    constraint handled_offsets_pk primary key (consumer, topic, record_partition)
) with (fillfactor = 50);
