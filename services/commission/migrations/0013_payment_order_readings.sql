-- Finds the orders that a treasury has fetched.
create index payment_order_readings on events(position) where type = 'PaymentOrderRead';
