"""Auto Scaling, and EC2's launch templates."""
