"""The messages of guides. texts.py gives each text its key, and messages.py joins the uses of one key."""
