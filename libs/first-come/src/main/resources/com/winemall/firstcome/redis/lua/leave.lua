-- Removes a person from the waitlists, the entry queue and the lottery, or only from the waitlist of one item. The
-- next one on a waitlist may want less, so it is served.
local person, writer, limit, lot, only = ARGV[1], ARGV[2], tonumber(ARGV[3]), ARGV[4], tonumber(ARGV[5])
local state, run = unpack(redis.call('HMGET', POOL, 'state', 'run'))
if not state or state == 'REBUILDING' or is_outdated(run) then
  return { 'NOT_READY' }
end
local entries, waiting = {}, {}
local arrival = state ~= 'CLOSED' and not only and arrival_of(lot)
if arrival then
  delete_lot(lot)
  table.insert(entries, append_lot(writer, 'LEFT', arrival))
end
for _, admission in ipairs(admissions_of(person)) do
  if waits(admission) and (not only or admission.item == only) then
    table.insert(waiting, admission)
  end
end
if #waiting > 0 then
  add('moves', 1)
  table.insert(entries, leave_waitlists(writer, person, waiting))
  for _, entry in ipairs(serve_waitlists(writer, limit)) do
    table.insert(entries, entry)
  end
end
local was_queued = not only and redis.call('HDEL', ENTRY_QUEUE, person) == 1
return (#entries > 0 or was_queued) and { 'LEFT', entries } or { 'NOT_ENTERED' }
