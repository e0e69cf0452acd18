-- Takes a person out of the queue, the waiting room or the lottery. The next one in the queue may want less,
-- so it is served.
local person, writer, limit, lot = ARGV[1], ARGV[2], tonumber(ARGV[3]), ARGV[4]
local state, run = unpack(redis.call('HMGET', POOL, 'state', 'run'))
if not state or state == 'REBUILDING' or is_outdated(run) then
  return { 'NOT_READY' }
end
local arrival = state ~= 'CLOSED' and arrival_of(lot)
if arrival then
  delete_lot(lot)
  return { 'LEFT', { append_lot(writer, 'LEFT', arrival) } }
end
local admission = admission_of(person)
if not admission or redis.call('ZREM', QUEUE, person) == 0 then
  return redis.call('HDEL', ROOM, person) == 1 and { 'LEFT', {} } or { 'NOT_ENTERED' }
end
add('moves', 1)
local left = append(writer, 'LEFT', person, admission)
delete(person, admission)
local entries = serve_queue(writer, limit)
table.insert(entries, 1, left)
return { 'LEFT', entries }
