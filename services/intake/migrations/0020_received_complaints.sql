-- Finds the complaints that wait for their registration.
create index received_complaints on events (stream) where type in ('received-complaint.stored', 'received-complaint.settled');
